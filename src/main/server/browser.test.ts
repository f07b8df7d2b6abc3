import { expect, test } from "vitest";
import { desktopOpener, findChromium, hasDisplay } from "./browser.ts";

test("finds a browser in each platform's usual locations", () => {
	const findOn = (platform: NodeJS.Platform, env: NodeJS.ProcessEnv, installedPath: string) =>
		findChromium({ platform, env, isProgram: (path) => path === installedPath });
	expect(findOn("linux", { PATH: "/usr/local/bin:/usr/bin" }, "/usr/bin/chromium")).toBe("/usr/bin/chromium");
	expect(findOn("linux", { PATH: "" }, "/usr/bin/chromium")).toBeNull();
	expect(findOn("darwin", {}, "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge")).toContain("Edge");
	expect(findOn("win32", { PROGRAMFILES: "C:\\P" }, "C:\\P\\Google\\Chrome\\Application\\chrome.exe")).toContain(
		"chrome.exe",
	);
	expect(hasDisplay({ platform: "linux", env: {} })).toBe(false);
	expect(hasDisplay({ platform: "linux", env: { WAYLAND_DISPLAY: "wayland-0" } })).toBe(true);
});

test("never passes the URL to a shell", () => {
	for (const platform of ["linux", "darwin", "win32"] as const) {
		const [program, args] = desktopOpener(platform, "http://127.0.0.1:1/?token=a&b");
		expect(program).not.toMatch(/sh$|cmd|start/);
		expect(args.at(-1)).toBe("http://127.0.0.1:1/?token=a&b");
	}
});
