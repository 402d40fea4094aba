# Publishes the course to GitLab Pages (GitLab 17.9 or later). Copy this file to .gitlab-ci.yml.
publish-course:
  stage: deploy
  image: node:24-bookworm-slim
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    # CI_PAGES_URL includes a path unless the project has a unique domain.
    - export QUORATE_SITE="$(echo "$CI_PAGES_URL" | cut -d/ -f1-3)"
    - export QUORATE_BASE="/$(echo "$CI_PAGES_URL" | cut -d/ -f4-)"
    # The build installs its own dependencies from the lockfile.
    - npm run build
    # A self-managed GitLab refuses a site over 100 MiB by default, and counts every copy of a file.
    # Keep the gzip copies, because browsers accept Brotli only over HTTPS.
    - find dist -name '*.br' -delete
    # GitLab Pages serves a compressed file if there is one next to the original. The build has
    # already written some, which -f replaces.
    - find dist -type f -regex '.*\.\(html\|js\|css\|json\|svg\|txt\)' -exec gzip -kf {} +
  pages:
    # The default, public/, is a source directory in this project.
    publish: dist
  artifacts:
    paths: [dist]
