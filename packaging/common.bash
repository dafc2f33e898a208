# shellcheck shell=bash
# What `linux` and `macos-windows` share. Each package is made from the same two folders, laid out as below /usr/local:
# `bin` holds the program, `share` its manual page, completions, licences and the browser version.

fail() { echo "$(basename "$0"): $*" >&2; exit 1; }

# Collects what `need` misses, so that one run names everything.
missing=()
need() { # COMMAND HOW-TO-INSTALL-IT
  command -v "$1" >/dev/null || missing+=("$1: $2")
}

# `python3` is called `python` on Windows.
python=$(command -v python3 || command -v python || true)

need_common_tools() {
  need cargo "https://rustup.rs"
  need maturin "pip install maturin"
  [ -n "${PODLAB_SITE:-}" ] || need node "https://nodejs.org, or set PODLAB_SITE to a site that web/build.mjs has made"
  need wheel "pip install wheel"
  [ -n "$python" ] || missing+=("python3: https://www.python.org/downloads")
}

stop_if_tools_are_missing() {
  [ ${#missing[@]} -eq 0 ] && return
  printf 'missing: %s\n' "${missing[@]}" >&2
  exit 1
}

# Compiles podlab once, into a wheel in $work, and unpacks it. Sets $version, $wheel (the unpacked folder), $program and $site.
build() { # TARGET PROFILE [ARGUMENT-OF-MATURIN...]
  local target=$1 profile=$2; shift 2
  # All packages carry the time of the commit, not that of the build.
  SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || date +%s)
  export SOURCE_DATE_EPOCH
  # No panic message names the home folder of whoever built the package.
  export RUSTFLAGS="${RUSTFLAGS:-} --remap-path-prefix=$HOME=~"
  site=${PODLAB_SITE:-$(node web/build.mjs "$work/site")}
  # Some installers take only the program, so the site is in it. Python writes the path as Windows' programs need it.
  PODLAB_BUILT_IN_SITE=$("$python" -c 'import os, sys; print(os.path.abspath(sys.argv[1]), end="")' "$site")
  export PODLAB_BUILT_IN_SITE
  maturin build --profile "$profile" --target "$target" --out "$work/built" "$@"
  wheel unpack --dest "$work" "$work"/built/podlab-*.whl
  wheel=$(echo "$work"/podlab-*)
  # The wheel has 0.2.0rc1 for 0.2.0-rc.1, but cargo binstall looks for archives with the latter.
  version=$(cargo pkgid --package podlab)
  version=${version##*[#@]}
  program=$(echo "$wheel"/podlab-*.data/scripts/podlab*)
}

# Fills $work/tree with `bin` and `share`.
fill_tree() { # TARGET
  local tree=$work/tree
  mkdir -p "$tree"/bin "$tree"/share/{podlab,doc/podlab,man/man1,bash-completion/completions,zsh/site-functions,fish/vendor_completions.d,powershell}
  install -m 755 "$program" "$tree/bin"
  cp -R "$site" "$tree/share/podlab/site"
  install -m 644 README.md LICENSE-MIT LICENSE-APACHE "$tree/share/doc/podlab"
  "$python" packaging/third-party-licenses "$1" >"$tree/share/doc/podlab/THIRD-PARTY-LICENSES"
  "$program" man >"$tree/share/man/man1/podlab.1"
  "$program" completions bash >"$tree/share/bash-completion/completions/podlab"
  "$program" completions zsh >"$tree/share/zsh/site-functions/_podlab"
  "$program" completions fish >"$tree/share/fish/vendor_completions.d/podlab.fish"
  "$program" completions powershell >"$tree/share/powershell/podlab.ps1"
}

# The wheel brings `share` too: pip and pipx put it where man and the shells look.
pack_wheel() { # FOLDER
  local data; data=$(echo "$wheel"/podlab-*.data)
  mkdir -p "$data/data"
  cp -R "$work/tree/share" "$data/data/"
  # The program has the site already.
  rm -r "$data/data/share/podlab"
  wheel pack --dest "$1" "$wheel"
}

write_checksums() { # FOLDER
  (cd "$1" && rm -f SHA256SUMS && if command -v sha256sum >/dev/null; then sha256sum podlab*; else shasum -a 256 podlab*; fi >SHA256SUMS)
}
