# A multi-stage build that leaves the build tools out of the final image. Run it from the repository root:
# docker build --file docker/Dockerfile --tag starling:local .
ARG NODE=26.15.1-bookworm-slim

FROM node:${NODE} AS build
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
COPY client/package.json client/
RUN npm ci --ignore-scripts
COPY tsconfig.json tsconfig.build.json ./
COPY scripts scripts
COPY bin bin
COPY src src
COPY web web
COPY client client
# The commit shown by `starling --version` and /metrics. Set it with --build-arg COMMIT="$(git rev-parse --short HEAD)".
ARG COMMIT
RUN COMMIT="${COMMIT}" node scripts/build.mjs

FROM node:${NODE} AS packages
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
COPY client/package.json client/
# Most dependencies are already inside the bundles, so only the others are installed.
COPY --from=build /app/dist/packages.json dist/
COPY scripts/omit-bundled.mjs scripts/
RUN node scripts/omit-bundled.mjs
RUN npm ci --omit=dev --ignore-scripts

FROM node:${NODE}
# ffmpeg transcodes video and audio. Its sandbox uses the Perl that is part of every Debian image.
RUN apt-get update && apt-get install --yes --no-install-recommends ffmpeg && rm -rf /var/lib/apt/lists/*
ENV NODE_ENV=production STARLING_DATA=/data STARLING_HOST=0.0.0.0
WORKDIR /app
RUN ln -s /app/bin/starling.js /usr/local/bin/starling && install --directory --owner=1000 --group=1000 --mode=0700 /data /pictures
# With this file, Starling checks that its data, media and backups are on volumes.
RUN touch /.starling-image
COPY package.json LICENSE ./
COPY bin bin
COPY examples examples
COPY --from=packages /app/node_modules node_modules
COPY --from=build /app/dist dist
# Create the symbolic links that the embedded PostgreSQL needs, because the unprivileged user cannot do so at run time.
RUN node -e "import('/app/dist/projections/postgres/embedded/binaries.js').then((module) => module.findPostgresBinaries(process.env))"
# The "node" user. A numeric ID lets orchestrators verify that it is not root.
USER 1000:1000
VOLUME /data
EXPOSE 8080
# The first start of a new release can rebuild read models, which takes long on a large site.
HEALTHCHECK --interval=10s --timeout=5s --start-period=1h --retries=3 CMD ["starling", "status", "--health-check"]
ENTRYPOINT ["starling"]
CMD ["start"]
