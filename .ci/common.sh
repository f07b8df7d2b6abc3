# Sourced by the other scripts of this folder.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# As on a fresh computer: no locale.
export LANG=C.UTF-8
unset LC_ALL LC_MESSAGES LANGUAGE QUORATE_CHROMIUM QUORATE_FIREFOX QUORATE_GO

step() {
	local started=$SECONDS status=0
	echo "==> $*"
	"$@" || status=$?
	echo "==> $* took $((SECONDS - started)) s"
	return "$status"
}

# Ubuntu packages its browsers only as snaps, and GitHub's Ubuntu runners come with Chrome and Firefox.
is_debian() {
	grep -qsx 'ID=debian' /etc/os-release
}

# A failure here ends nothing, because the programs may be installed already. Those that are missing fail later.
install_packages() {
	[ $# -gt 0 ] && command -v apt-get >/dev/null || return 0
	local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq)
	[ "$(id -u)" = 0 ] || apt=(sudo --non-interactive "${apt[@]}")
	local install=("${apt[@]}" install -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io)
	"${apt[@]}" update >/dev/null || true
	"${install[@]}" "$@" >/dev/null && return 0
	for package in "$@"; do
		"${install[@]}" "$package" >/dev/null || echo "==> $package cannot be installed here"
	done
}

# For test/desktop: a display with a window manager, real input, the packer of the tar.gz, and Electron's libraries.
desktop_packages=(xvfb openbox xdotool 7zip fonts-dejavu-core libgtk-3-0 libnss3 libgbm1)
if is_debian; then desktop_packages+=(libasound2); else desktop_packages+=(libasound2t64); fi

provide_electron() {
	ELECTRON_OVERRIDE_DIST_PATH=$(.ci/electron) || return
	export ELECTRON_OVERRIDE_DIST_PATH
}
