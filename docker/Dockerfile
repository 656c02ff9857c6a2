# Starling in a container: built where the compiler is, run where it is not. Build it from the root of the project:
# docker build --file docker/Dockerfile --tag starling:local .
ARG NODE=26.10.0-bookworm-slim

FROM node:${NODE} AS build
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY tsconfig.json tsconfig.build.json ./
COPY scripts scripts
COPY bin bin
COPY src src
COPY web web
# docker build --build-arg COMMIT="$(git rev-parse --short HEAD)" …: shown by `starling --version` and `/metrics`.
ARG COMMIT
RUN COMMIT="${COMMIT}" node scripts/build.mjs

FROM node:${NODE} AS packages
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --omit=dev --ignore-scripts

FROM node:${NODE}
ENV NODE_ENV=production STARLING_DATA=/data STARLING_HOST=0.0.0.0
WORKDIR /app
RUN ln -s /app/bin/starling.js /usr/local/bin/starling && install --directory --owner=1000 --group=1000 --mode=0700 /data /pictures
COPY package.json LICENSE ./
COPY bin bin
COPY examples examples
COPY --from=packages /app/node_modules node_modules
COPY --from=build /app/dist dist
# PostgreSQL's package wants symbolic links, which the user below could not make: with it, `docker run` alone is a whole Starling.
RUN node -e "import('/app/dist/projections/postgres/embedded/binaries.js').then((module) => module.findPostgresBinaries(process.env))"
# The user "node", by its number: so an orchestrator sees that it is not root.
USER 1000:1000
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 CMD ["starling", "status"]
ENTRYPOINT ["starling"]
CMD ["start"]
