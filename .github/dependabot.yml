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

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
