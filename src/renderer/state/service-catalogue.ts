/** The services as the lab editor and the sweep's form need them. */

import type { LabClient } from "../../contract/client.ts";
import type { Catalogue } from "../../lab-editor/model.ts";
import { serviceProfiles } from "../../os/profiles.ts";

/** Settings and invariants are part of the services' code, which only the lab service loads. */
export async function loadCatalogue(client: Pick<LabClient, "call">): Promise<Catalogue> {
	const { services } = await client.call("editor.services", {});
	return services.map((service) => ({ ...serviceProfiles.find(({ name }) => name === service.name), ...service }));
}
