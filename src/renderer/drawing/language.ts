/**
 * Pins `navigator.language` to English, the language of the UI. Chromium can report a tag that `Intl` rejects
 * (`en-US@posix` on a system without a locale), and uPlot passes it to `Intl` on import. Import this module before such
 * a library, in the same file.
 */
Object.defineProperty(navigator, "language", { value: "en" });
