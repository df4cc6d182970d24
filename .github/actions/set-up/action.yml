name: Set up
description: Installs JDK 25 and Go, and restores the tools that hack/tools has built.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '25'
    - uses: actions/setup-go@v6
      with:
        go-version: '1.26'
        cache: false
    - uses: actions/cache@v4
      with:
        path: ${{ env.REKINDLE_CACHE }}/bin
        key: tools-${{ github.job }}-${{ hashFiles('hack/tools', 'hack/tools.d/**') }}
        restore-keys: tools-
