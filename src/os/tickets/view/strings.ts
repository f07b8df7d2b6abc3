/** UI strings for the tickets view. */
export const ticketsStrings = {
	title: "Tickets",
	description: "The latest tickets of each client. A ticket that was given more than once is marked.",
	allUnique: (tickets: number) => (tickets === 1 ? "1 ticket" : `${tickets} tickets, all different`),
	duplicates: (tickets: number) =>
		tickets === 1 ? "1 ticket was given more than once" : `${tickets} tickets were given more than once`,
	client: "Client",
	count: "Tickets",
	latest: "Latest",
} as const;
