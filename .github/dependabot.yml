version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/bank, /examples/counter, /examples/counter-rx]
    schedule:
      interval: weekly
    groups:
      vertx:
        patterns: ['io.vertx:*']
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      - dependency-name: 'io.vertxraft:*'
  - package-ecosystem: npm
    directory: /.ci/lint
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ['*']
  - package-ecosystem: npm
    directory: /tools/site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ['*']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
