# Serves the course with nginx, as a non-root user on port 8080. From the repository root:
#
#   docker build -f deploy/Dockerfile -t quorate .
#   docker run --rm -p 127.0.0.1:8080:8080 quorate

FROM node:24-bookworm-slim AS build
WORKDIR /course
COPY . .
# The public URL, if you know it: --build-arg QUORATE_SITE=https://learn.example
ARG QUORATE_SITE
ARG QUORATE_BASE
# The build installs its own dependencies from the lockfile.
RUN npm run build \
  && sed -i 's/listen 80;/listen 8080;/' dist/nginx.conf

FROM nginxinc/nginx-unprivileged:1.30-alpine
COPY --from=build /course/dist/nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /course/dist/ /srv/quorate/
EXPOSE 8080
