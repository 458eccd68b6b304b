name: Set up a job of test.yml
description: Installs the tools that `make` does not install. The workflow sets RUST_VERSION and RESTORE_CACHE.

inputs:
  rust:
    description: Whether the job needs Rust and the cache of compiled dependencies and tools
    default: 'true'

runs:
  using: composite
  steps:
    - shell: bash
      run: apt-get install --yes --no-install-recommends build-essential curl golang-go libatomic1 rustup zstd
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      with:
        node-version: 26
        package-manager-cache: false
    # In a container the checkout belongs to another user, and git refuses to read it without this.
    - shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - if: inputs.rust == 'true'
      shell: bash
      run: rustup default "$RUST_VERSION"
    # Each job has a cache of its own. With lookup-only, the job restores nothing, but still saves a cache for later runs.
    - if: inputs.rust == 'true'
      uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
      with:
        cache-bin: false
        cache-directories: ~/.cache/porthole
        lookup-only: ${{ env.RESTORE_CACHE != 'true' }}
    # tests/architecture/ lists the dependencies for all targets, offline.
    - if: inputs.rust == 'true'
      shell: bash
      run: cargo fetch --locked
