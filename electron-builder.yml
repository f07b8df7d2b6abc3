# Packs the desktop application: see docs/development/packaging.md.
appId: org.quorate.Quorate
productName: Quorate
copyright: MIT licence
extraMetadata:
  # A Debian package must name a home page, and there is none yet.
  homepage: https://quorate.invalid/
  # Linux desktops find the menu entry and the icon of a window by this name.
  desktopName: quorate-desktop.desktop
# The default runtime of the AppImage needs libfuse2, which Ubuntu 22.04 and later do not install. This one is static.
toolsets:
  appimage: 1.0.3
directories:
  output: dist
  buildResources: resources/icons
files:
  - out/**
  - resources/**
  - package.json
  - "!**/*.map"
  - "!out/.building/**"
  # Everything is bundled but the database's own native code; each system gets its own, below.
  - "!node_modules/**"
  - node_modules/better-sqlite3/package.json
  - node_modules/better-sqlite3/LICENSE
  - node_modules/better-sqlite3/lib/**
  # The builder drops every *.d.ts that the patterns above match. Only a file set of its own escapes that.
  - from: resources/programs
    to: resources/programs
    filter: quorate.d.ts
# Every line of the program stays in the archive, whose integrity the fuses have checked; what lies beside
# it is not. That is native code, which no system loads from an archive, and the labs and licences, for people to read.
asar:
  smartUnpack: false
asarUnpack:
  - out/THIRD-PARTY-NOTICES.txt
  - resources/**
  - node_modules/better-sqlite3/prebuilds/**
npmRebuild: false
# No electronLanguages: without Chromium's translation for a language, the page takes the system for an English one,
# and shows no translated lessons.
icon: resources/icons/icon.png
# What the application does not need of Electron cannot be turned on from outside. It has no cookies; to encrypt
# them, Electron asks for the user's key ring at each start, and macOS and some desktops of Linux ask for a password.
electronFuses:
  runAsNode: false
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
  # Changing the fuses breaks the signature of the program, and Apple silicon starts none without a valid one.
  resetAdHocDarwinSignature: true
linux:
  # The Debian package links this name into /usr/bin, where `quorate` would hide the command line.
  executableName: quorate-desktop
  files:
    - filter: node_modules/better-sqlite3/prebuilds/linux-${arch}.node
  category: Education
  target: [AppImage, deb, tar.gz]
  # By default, the tar.gz would have nearly the name of the npm package.
  artifactName: quorate-desktop-${version}-${arch}.${ext}
  # The PNG would be installed only as 1024x1024, a size that icon themes do not list.
  icon: resources/icons/icon.svg
  fileAssociations:
    - ext: quorate
      description: Quorate session
      mimeType: application/vnd.quorate.session
  synopsis: A small distributed operating system to run, break, rewind and mark
  maintainer: Quorate <quorate@quorate.invalid>
deb:
  depends:
    # The builder's defaults, which this list replaces.
    - libatspi2.0-0
    - libgtk-3-0
    - libnotify4
    - libnss3
    - libsecret-1-0
    - libuuid1
    - libxss1
    - libxtst6
    - xdg-utils
    # Electron links these too. On Ubuntu 24.04, the name libasound2 alone may select an incomplete substitute.
    - libasound2t64 | libasound2
    - libgbm1
    - libudev1
    # For the database's native code.
    - libc6 (>= 2.34)
    - libstdc++6
# No --no-sandbox in the menu entry. The AppImage's start script adds it only where the sandbox cannot work.
appImage:
  executableArgs: []
mac:
  files:
    - filter: node_modules/better-sqlite3/prebuilds/darwin-${arch}.node
  category: public.app-category.education
  target: [dmg]
  # Required by Electron 44 and later.
  minimumSystemVersion: "13.0"
  # Signed by nobody in particular ("ad hoc"), and so without the hardened runtime, which would refuse Electron's libraries.
  identity: "-"
  hardenedRuntime: false
  fileAssociations:
    - ext: quorate
      name: Quorate session
      role: Editor
win:
  files:
    - filter: node_modules/better-sqlite3/prebuilds/win32-${arch}.node
  # The zip needs no installation.
  target: [nsis, zip]
  fileAssociations:
    - ext: quorate
      # A name for the registry: letters and points.
      name: Quorate.Session
      description: Quorate session
# For one user or for all, as whoever installs it chooses.
nsis:
  # By default, the installers for both processors would have the same name.
  artifactName: Quorate-Setup-${version}-${arch}.${ext}
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
