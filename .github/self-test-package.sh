#!/usr/bin/env bash
# Installs one package from dist/ as a user would, and runs its self-test. Only for a CI runner, which it changes.
# Usage: self-test-package.sh TARGET, where TARGET is a target of electron-builder.yml or `portable`.
set -euo pipefail

work=$(mktemp -d)

# The exit code is not enough: a program that ignores the option can exit with 0 as well.
self_test() {
	"$@" --self-test | tee "$work/output"
	grep -q "The self-test passed." "$work/output"
}

self_test_on_wayland() {
	sudo apt-get install -y weston
	export XDG_RUNTIME_DIR=$work XDG_SESSION_TYPE=wayland
	weston --backend=headless --socket=wayland-test --idle-time=0 &
	trap "kill $!" EXIT
	timeout 30 sh -c 'until [ -S "$XDG_RUNTIME_DIR/wayland-test" ]; do sleep 1; done'
	self_test env WAYLAND_DISPLAY=wayland-test "$@"
}

if [ "$RUNNER_OS" = Linux ]; then
	sudo apt-get update
	sudo apt-get install -y xvfb xauth
fi

case $1 in
deb)
	sudo apt-get install -y ./dist/*.deb
	if command -v quorate; then
		echo "The package took the name of the command line." >&2
		exit 1
	fi
	self_test xvfb-run --auto-servernum quorate-desktop
	self_test_on_wayland quorate-desktop
	;;
AppImage)
	# As on a fresh Ubuntu 24.04: no libfuse2, and no user namespaces for unknown programs.
	sudo apt-get install -y fuse3 libfuse2t64-
	# Every desktop has these libraries, but a runner only if one of its programs needs them.
	sudo apt-get install -y libgtk-3-0t64 libnss3 libasound2t64 libgbm1
	sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=1
	chmod +x dist/*.AppImage
	self_test xvfb-run --auto-servernum dist/*.AppImage
	;;
tar.gz)
	sudo apt-get install -y libgtk-3-0t64 libnss3 libasound2t64 libgbm1
	# An unpacked folder has no AppArmor profile that would allow Chromium's sandbox.
	sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
	tar -xzf dist/*.tar.gz --strip-components=1 -C "$work"
	self_test xvfb-run --auto-servernum "$work/quorate-desktop"
	;;
dmg)
	hdiutil attach -nobrowse -mountpoint "$work/image" dist/*.dmg
	ditto "$work/image/Quorate.app" /Applications/Quorate.app
	hdiutil detach "$work/image"
	self_test /Applications/Quorate.app/Contents/MacOS/Quorate
	;;
nsis)
	# Git Bash would take /S for a path.
	MSYS2_ARG_CONV_EXCL="*" dist/*.exe /S /currentuser "/D=$(cygpath -w "$work/Quorate")"
	self_test "$work/Quorate/Quorate.exe"
	;;
zip)
	unzip -q dist/*-win.zip -d "$work/Quorate"
	self_test "$work/Quorate/Quorate.exe"
	;;
portable)
	unzip -q dist/quorate-*-*-*64.zip -d "$work"
	cd "$work"/quorate-*
	case $RUNNER_OS in
	Linux) self_test xvfb-run --auto-servernum sh Quorate.sh ;;
	macOS) self_test sh Quorate.command ;;
	Windows) self_test ./Quorate.cmd ;;
	esac
	;;
*)
	echo "Unknown package: $1" >&2
	exit 2
	;;
esac
