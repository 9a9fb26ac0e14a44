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
    # pom.xml holds these back, and says why.
    ignore:
      # Jackson 2
      - dependency-name: com.networknt:json-schema-validator
        update-types: [version-update:semver-major]
      # JDK 17
      - dependency-name: com.google.errorprone:error_prone_core
      - dependency-name: com.puppycrawl.tools:checkstyle
      # Maven 3.8
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin
      - dependency-name: org.apache.maven.plugins:maven-failsafe-plugin
      - dependency-name: org.apache.maven.plugins:maven-source-plugin
      - dependency-name: org.apache.maven.plugins:maven-surefire-plugin
      - dependency-name: org.codehaus.mojo:license-maven-plugin

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
