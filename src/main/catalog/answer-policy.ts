/**
 * Whether a teacher has turned off the tools that show answers. The setting is a marker file or an environment
 * variable. The window changes neither, and neither overrides the other. It is not in the library, which students can
 * choose and edit.
 */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { programFolder } from "../files/program-folder.ts";

export const answersOffMarker = "answers-off.txt";
/** Windows hides known extensions, so a new text file easily gets two. */
const markerNames = [answersOffMarker, "answers-off", "answers-off.txt.txt"];

interface Installation {
	readonly folder: string;
	readonly platform: NodeJS.Platform;
	readonly env: NodeJS.ProcessEnv;
}

const thisInstallation = (): Installation => ({
	folder: programFolder(),
	platform: process.platform,
	env: process.env,
});

/** The folders in which a teacher puts files for all users of a computer: the marker, and courses. */
export function teacherFolders({ folder, platform, env }: Installation = thisInstallation()): readonly string[] {
	// The program is a subfolder of the portable folder, and an archive in the desktop application.
	const installFolders = ["program", "app.asar"].includes(basename(folder)) ? [folder, dirname(folder)] : [folder];
	if (platform === "win32") return [...installFolders, join(env.ProgramData ?? "C:\\ProgramData", "Quorate")];
	return [...installFolders, platform === "darwin" ? "/Library/Application Support/Quorate" : "/etc/quorate"];
}

export function areAnswersOff(installation: Installation = thisInstallation()): boolean {
	if (installation.env.QUORATE_ANSWERS?.trim().toLowerCase() === "off") return true;
	return teacherFolders(installation).some((folder) => markerNames.some((name) => existsSync(join(folder, name))));
}

/** @throws QuorateError `not-here` */
export function requireAnswersOn(): void {
	if (areAnswersOff())
		throw new QuorateError("not-here", "Answers and tools for teachers are turned off on this computer", {
			advice: "Ask your teacher.",
		});
}
