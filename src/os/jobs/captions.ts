/** Captions for jobs: the job that is assigned to each node. Pure. */

import { captionEach, good } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { jobFacts, readJobs } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { jobsCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = jobsCaptionStrings;

export const captions: CaptionSource = {
	services: ["jobs"],
	factNames: jobFacts,
	outline,
	read(props) {
		const running = readJobs(props).filter(({ state }) => state === "running");
		const byNode = captionEach(listMembers(props, "jobs"), ({ name }) => {
			const job = running.find(({ owner }) => owner === name);
			return job === undefined ? null : good(labels.owns(job.id, Math.floor((100 * job.completedSteps) / job.steps)));
		});
		return { byNode };
	},
};
