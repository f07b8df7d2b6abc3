/**
 * The tables that are derived from the services' profiles and captions. The window loads it, so it imports no service's
 * code. Of the host, only exports of drawings load it.
 */
import { mergeRoleFacts, NodeRoleResolver } from "../shared/projection/node-roles.ts";
import type { ServiceProfile, ServiceProfiles } from "../shared/service/profile.ts";
import { clientCaptionsFor } from "../shared/view/client-captions.ts";
import type { CaptionSource } from "../shared/view/view.ts";
import * as allProfiles from "./all-profiles.ts";

interface ProfileModule {
	readonly profiles: ServiceProfiles;
	readonly captions?: CaptionSource;
}

type NamedCaptions = readonly [name: string, captions: CaptionSource];

const modules = Object.entries<ProfileModule>(allProfiles);

/** In the order of the registry. */
export const serviceProfiles: readonly (ServiceProfile & { readonly name: string })[] = modules.flatMap(
	([, { profiles }]) => Object.entries(profiles).map(([name, profile]) => ({ name, ...profile })),
);

/** Identifies leaders and suspected nodes. */
export const roleResolver = new NodeRoleResolver(mergeRoleFacts(serviceProfiles));

const serviceCaptions = modules.flatMap(([folder, { profiles, captions }]): NamedCaptions[] => {
	const [name = folder] = Object.values(profiles).flatMap(({ view }) => view ?? []);
	return captions === undefined ? [] : [[name, captions]];
});

const clientCaptions: NamedCaptions = ["clients", clientCaptionsFor(serviceProfiles)];
const computerCaptions: NamedCaptions = ["computer", allProfiles.shell.computerCaptions];

/** By the name of their view, or else of their folder. Sorted like the views, so that both put the same service first. */
export const captionsByName: ReadonlyMap<string, CaptionSource> = new Map(
	[...serviceCaptions, clientCaptions, computerCaptions].sort(([a], [b]) => (a < b ? -1 : 1)),
);

/** The views of one folder's services share its captions. */
export function captionsOfView(name: string): CaptionSource | undefined {
	const owner = modules.find(([, { profiles }]) => Object.values(profiles).some(({ view }) => view === name));
	return captionsByName.get(name) ?? owner?.[1].captions;
}
