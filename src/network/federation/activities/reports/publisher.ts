import { live } from '../../../model/sql/live-schema.ts';
import type { ReportId } from '../../../model/values/report-id.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';

/** A report from a Mastodon app is stored with its category and the numbers of this site's rules, which are meant for its own moderators. */
const categoryPrefix = /^(?:spam|legal|violation|other)(?:, rule \w+)*: /;

/** The server's own actor forwards a report, so that the other server does not learn who filed it. */
export const reportPublisher: Publisher<ReportId> = {
  name: 'report',
  collect: ({ event }) => (event.type === 'ReportForwarded' ? { sender: null, job: event.reportId, to: [event.userId] } : undefined),
  async write(reportId, { services }) {
    const [report] = await services.database.query<{ reason: string; account: string; post: string | null }>({
      text: `select reason, actor.uri as account, object.uri as post from ${live}.reports join ${live}.remote_actors actor using (user_id)
        left join ${live}.remote_objects object on object.id = post_id where reports.id = $1`,
      values: [reportId],
    });
    return (
      report && {
        activity: { type: 'Flag', content: report.reason.replace(categoryPrefix, ''), object: [report.account, report.post ?? []].flat() },
      }
    );
  },
};
