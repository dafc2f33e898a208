# A tag such as v0.4.0 becomes a release on GitHub and on PyPI, and the browser version goes to GitHub Pages (whose source has
# to be "GitHub Actions", with tags allowed to deploy). Started by hand, the workflow only builds and tests.
# A tag such as v0.4.0-rc.1 becomes a pre-release, and leaves the browser version as it is.
#
# PyPI has to know this workflow as a trusted publisher (https://docs.pypi.org/trusted-publishers): workflow `release.yml`,
# environment `pypi`. No token is stored.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  tests:
    uses: ./.github/workflows/ci.yml

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      RUSTUP_TOOLCHAIN: "1.100.1"
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --target wasm32-unknown-unknown
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: node web/build.mjs "--url=https://$GITHUB_REPOSITORY_OWNER.github.io/${GITHUB_REPOSITORY#*/}/"
      - name: Compare the module with its budget
        run: |
          . .ci/budgets
          bytes=$(wc -c <target/wasm32-unknown-unknown/web/podlab_web.wasm)
          echo "RELEASE_MODULE_BYTES: $bytes of $RELEASE_MODULE_BYTES"
          [ "$bytes" -le "$RELEASE_MODULE_BYTES" ]
      - run: PODLAB_SITE=target/site node web/tests/page.test.mjs
      - run: PODLAB_SITE=target/site node web/tests/lessons.test.mjs
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: site
          path: target/site
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: target/site

  packages:
    needs: site
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: linux-x86-64, runner: ubuntu-24.04, script: linux }
          - { system: linux-arm64, runner: ubuntu-24.04-arm, script: linux }
          - { system: macos-x86-64, runner: macos-15-intel, script: macos-windows }
          - { system: macos-arm64, runner: macos-15, script: macos-windows }
          - { system: windows-x86-64, runner: windows-2025, script: macos-windows }
          - { system: windows-arm64, runner: windows-11-arm, script: macos-windows }
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      RUSTUP_TOOLCHAIN: "1.100.1"
      PODLAB_MAINTAINER: ${{ github.repository_owner }} <${{ github.repository_owner }}@users.noreply.github.com>
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        if: github.event_name == 'push'
        run: grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Install what only Linux needs
        if: matrix.script == 'linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq fonts-dejavu-core
      - name: Install the tools of the scripts
        run: |
          "$(command -v python3 || command -v python)" -m venv "$RUNNER_TEMP/tools"
          bin=$(dirname "$(ls "$RUNNER_TEMP"/tools/*/activate)")
          "$bin/python" -m pip install --quiet --requirement packaging/requirements.txt
          echo "$bin" >>"$GITHUB_PATH"
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: site
          path: target/site
      - name: Give the page on PyPI its links
        run: python packaging/set-repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$GITHUB_SHA"
      - name: Make the packages
        run: PODLAB_SITE=target/site packaging/${{ matrix.script }}
      - name: Play a lesson with each
        run: python packaging/smoke-test target/packages/podlab*
      - name: Play a lesson with the .deb that apt installs
        if: matrix.script == 'linux'
        run: sudo packaging/smoke-test --apt target/packages/podlab*.deb
      - name: Pack the source, for systems without a wheel
        if: matrix.system == 'linux-x86-64'
        run: maturin sdist --out target/packages
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages-${{ matrix.system }}
          path: target/packages/podlab*
          if-no-files-found: error
          compression-level: 0

  github:
    needs: [tests, packages]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          merge-multiple: true
      - run: sha256sum podlab* | tee SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$IS_PRERELEASE" podlab* SHA256SUMS
        env:
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  pages:
    needs: github
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0

  pypi:
    needs: github
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          merge-multiple: true
      - name: Publish the wheels and the source
        run: |
          # Python writes the version 0.4.0-rc.1 as 0.4.0rc1, so it is taken from the name of a wheel.
          wheels=(podlab-*.whl)
          version=$(cut -d- -f2 <<<"${wheels[0]}")
          pipx run uv==0.14.1 publish --trusted-publishing always "${wheels[@]}" "podlab-$version.tar.gz"
