#!/bin/sh
# Starts Quorate and opens its window in the browser. With arguments it is the command line: sh Quorate.sh run front-door
here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd) || exit 1
program=$here/program

# macOS quarantines downloaded files and refuses to run them.
if [ "$(uname)" = Darwin ]; then
	xattr -dr com.apple.quarantine "$here" 2>/dev/null
fi

# Many USB sticks are mounted noexec (exit code 126). In that case, run a one-time copy in the home folder.
"$program/node" --version >/dev/null 2>&1
if [ $? -eq 126 ]; then
	copy=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/@VERSION@-@SYSTEM@
	if [ ! -d "$copy" ]; then
		echo "Programs cannot start from this folder. Copying Quorate to $copy" >&2
		mkdir -p "$copy.$$" && cp -R "$program/." "$copy.$$" && chmod +x "$copy.$$/node" && mv "$copy.$$" "$copy" || {
			rm -rf "$copy.$$"
			echo "Quorate could not be copied. Copy its folder to your own files, and start it there." >&2
			exit 1
		}
	fi
	program=$copy
fi
if ! "$program/node" --version >/dev/null; then
	echo "Quorate does not run on this computer. README.txt says which systems it needs." >&2
	exit 1
fi

QUORATE_LAUNCHER=$here/${0##*/}
export QUORATE_LAUNCHER
case ${1-} in
"" | *.quorate | --self-test | --self-test=*) exec "$program/node" "$program/out/main/web.js" "$@" ;;
*) exec "$program/node" "$program/out/main/cli.js" "$@" ;;
esac
