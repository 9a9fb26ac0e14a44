version: 2

updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      plugins:
        patterns: ["*-plugin", "org.pitest:*"]
      libraries:
        patterns: ["*"]
        exclude-patterns: ["*-plugin", "org.pitest:*"]
    # pom.xml holds this back, and says why.
    ignore:
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
