/** Captions for jobs: the job that is assigned to each node. Pure. */

import { captionEach, good, summarised } from "../../shared/view/captions.ts";
import { listMembers, type Member } from "../../shared/view/members.ts";
import type { CaptionProps, CaptionSource } from "../../shared/view/view.ts";
import { outlineForLesson } from "./view/lesson.ts";
import { type JobRow, jobFacts, readJobs } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readDetails, readShelves } from "./view/shelves.ts";
import { jobsCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = jobsCaptionStrings;

function findOwners(props: CaptionProps, jobs: readonly JobRow[]): readonly (Member & { readonly job: JobRow })[] {
	return listMembers(props, "jobs").flatMap((member) => {
		const job = jobs.find(({ state, owner }) => state === "running" && owner === member.name);
		return job === undefined ? [] : [{ ...member, job }];
	});
}

export const captions: CaptionSource = {
	services: ["jobs"],
	factNames: jobFacts,
	outline,
	outlineForLesson,
	readForTimeline(props) {
		const owners = findOwners(props, readJobs(props));
		const byNode = captionEach(owners, ({ job }) => summarised(good(labels.owns(job.id)), labels.busy));
		return { byNode, fill: { nodes: [...byNode.keys()], legend: [] } };
	},
	read(props) {
		const jobs = readJobs(props);
		const owners = findOwners(props, jobs);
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
