/** Captions for jobs: the job that is assigned to each node. Pure. */

import { captionEach, good } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { jobFacts, readJobs } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readDetails, readShelves } from "./view/shelves.ts";
import { jobsCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = jobsCaptionStrings;

export const captions: CaptionSource = {
	services: ["jobs"],
	factNames: jobFacts,
	outline,
	read(props) {
		const jobs = readJobs(props);
		const running = jobs.filter(({ state }) => state === "running");
		const owners = listMembers(props, "jobs").flatMap((member) => {
			const job = running.find(({ owner }) => owner === member.name);
			return job === undefined ? [] : [{ ...member, job }];
		});
		const owner = owners.find(({ status }) => status === "up");
		const describe = owner?.job.takeovers.length === 0 ? labels.runs : labels.tookOver;
		return {
			byNode: captionEach(owners, ({ job }) => good(labels.owns(job.id))),
			gauges: readGauges(owners),
			...readShelves(props, jobs),
			detailsOf: (node) => readDetails(props, jobs, node),
			conclusion: owner && { text: describe(owner.name, owner.job.id) },
		};
	},
};
