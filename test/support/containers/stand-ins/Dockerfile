# Stand-ins for the official images, so that the tests need no image registry. Each has the official image's user, paths, stop signal and
# way of taking arguments, around Debian's build of the program.
FROM debian:bookworm AS node
COPY --from=programs / /
RUN ldconfig && echo node:x:1000:1000::/home/node:/bin/bash >>/etc/passwd
ENV NODE_EXTRA_CA_CERTS=/etc/ssl/certs/host.crt

FROM debian:testing AS servers
RUN mkdir -p /etc/postgresql-common/createcluster.d && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/none.conf
RUN echo postgres:x:999:999::/var/lib/postgresql:/bin/bash >>/etc/passwd && echo postgres:x:999: >>/etc/group
RUN apt-get update && apt-get install --yes --no-install-recommends nats-server haproxy postgresql-18 busybox curl
# The Alpine images have BusyBox's wget.
RUN ln -s /usr/bin/busybox /usr/local/bin/wget

FROM servers AS nats
ENTRYPOINT ["nats-server"]

FROM servers AS haproxy
USER 99:99
STOPSIGNAL SIGUSR1
ENTRYPOINT ["haproxy", "-W", "-db"]
CMD ["-f", "/usr/local/etc/haproxy/haproxy.cfg"]

FROM servers AS postgres
ENV LANG=C.UTF-8 PATH=$PATH:/usr/lib/postgresql/18/bin PGDATA=/var/lib/postgresql/18/docker
COPY postgres.sh /
VOLUME /var/lib/postgresql
STOPSIGNAL SIGINT
ENTRYPOINT ["sh", "/postgres.sh"]

# This is not an event store. It has only KurrentDB's user, its folders and its health check.
FROM servers AS kurrentdb
RUN echo kurrent:x:1001:1001::/:/bin/sh >>/etc/passwd && echo kurrent:x:1001: >>/etc/group
RUN install --directory --owner kurrent --group kurrent /var/lib/kurrentdb /var/log/kurrentdb
COPY kurrentdb.sh /
USER kurrent
VOLUME /var/lib/kurrentdb /var/log/kurrentdb
ENTRYPOINT ["sh", "/kurrentdb.sh"]

# The first process of every pod, which reaps orphans.
FROM debian:bookworm AS pause
COPY --from=programs tini-static /
USER 65535:65535
ENTRYPOINT ["/tini-static", "--", "sleep", "infinity"]

FROM debian:bookworm AS kubectl
COPY --from=programs kubectl /usr/local/bin/
