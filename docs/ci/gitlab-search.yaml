# A nightly search that resumes the sweep; see docs/ci.md. Add it to .gitlab-ci.yml, replace URL, and create a pipeline schedule.
# GitLab caches only files inside the project, so the job packs the class cache into an archive there.
sweep:
  image: maven:3-eclipse-temurin-25
  timeout: 1h
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    key: $CI_JOB_NAME_SLUG
    paths: [sweep/, ariadne-cache.tar]
    when: always
  script:
    - git clone --depth 1 URL /tmp/ariadne
    - mvn -f /tmp/ariadne install -Dmaven.test.skip
    - mkdir -p -m 700 ~/.cache
    - if [ -f ariadne-cache.tar ]; then tar -xf ariadne-cache.tar -C ~/.cache; fi
    - mvn test -Dsim.seeds=10000 -Dsim.time=10m -Dsim.progress="$PWD/sweep"
  after_script:
    - tar -cf ariadne-cache.tar -C ~/.cache ariadne
  artifacts:
    paths: ["**/target/sim/"]
    when: always
