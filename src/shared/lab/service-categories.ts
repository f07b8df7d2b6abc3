/** The categories by which the lab editor groups services, in the order of its palette. Pure. */

export const serviceCategories = [
	"web",
	"replication",
	"failover",
	"storage",
	"delivery",
	"coordination",
	"groups",
	"time",
	"computing",
	"programs",
	/** Services that test Quorate itself, run programs or judge exercises. Labs can name them; the editor offers none. */
	"internal",
] as const;
export type ServiceCategory = (typeof serviceCategories)[number];
