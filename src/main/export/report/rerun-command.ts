/**
 * Builds the shell command that reproduces a recorded run. A command is returned only if the lab is identical to the
 * built-in one, the run had no manual commands, and the command's options compile to the session's plan.
 */

import { compileLabText, recoverOverrides, withAttachmentNames } from "../../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../../os/registry.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { attachmentFilesOf } from "../../../shared/lab/attachment-files.ts";
import { isSameExceptPresentation } from "../../../shared/lab/presentation-text.ts";
import { toStoredPlan } from "../../../shared/plan/plan.ts";
import { runIdentity } from "../../../shared/plan/run-identity.ts";
import { attachFiles } from "../../../shared/program/attached-files.ts";
import { attachmentNameOf } from "../../../shared/program/source-path.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import { labIds, readLab } from "../../catalog/lab-catalog.ts";
import { runArguments } from "../../run/run-arguments.ts";
import type { ExportSource } from "../source.ts";

/** Null if the run can only be reproduced from the session file. */
export function rerunCommand(source: ExportSource, branch: number): string | null {
	const { plan, header, labText } = source;
	if (labText === undefined || !isReproducible(source, branch)) return null;
	// The lab does not compile if the file is forged, or from another Quorate version.
	return nullOnError(() => {
		// `--attach` has added these files to the built-in lab.
		const attached = attachmentFilesOf(labText);
		if (!labIds().includes(plan.labId)) return null;
		const installedText = attachFiles(readLab(plan.labId).text, attached);
		if (!isSameExceptPresentation(installedText, labText)) return null;
		const setup = recoverOverrides(serviceTables, plan, labText);
		// The installed card can add other spares.
		if (runIdentity(compileLabText(serviceTables, installedText, setup)) !== runIdentity(plan)) return null;
		const recompiled = compileLabText(serviceTables, labText, setup);
		if (canonicalJson(toStoredPlan(recompiled)) !== canonicalJson(toStoredPlan(plan))) return null;
		const overrides = { ...setup, story: withAttachmentNames(setup.story ?? [], plan, labText) };
		const attach = [...attached.keys()].map(attachmentNameOf);
		return joinShellWords(["quorate", ...runArguments({ lab: plan.labId, seed: header.seed, overrides, attach })]);
	});
}

/**
 * Manual commands have another origin than scenario commands, and a branch has its own history. The command line can
 * express neither.
 */
function isReproducible(source: ExportSource, branch: number): boolean {
	const { finished, untilUs } = source.head(branch);
	if (branch !== 0 || !finished || untilUs !== source.plan.untilUs || (source.damage ?? null) !== null) return false;
	for (const { origin } of source.commands(branch)) if (origin !== "lab" && origin !== "rule") return false;
	return true;
}
