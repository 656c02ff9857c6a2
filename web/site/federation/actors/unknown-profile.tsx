/** Stands in for the profile of a remote account that this site has not stored. */
export function UnknownProfile({ handle }: { readonly handle: string }) {
  return (
    <Empty title={t('fediverse.unknownAccount')}>
      {canResolve(handle) && (
        <a class="button main" href={siteUrl(`/search?q=${encodeURIComponent(`@${addressOfHandle(handle)}`)}`)}>
          {t('fediverse.lookUp')}
        </a>
      )}
    </Empty>
  );
}
