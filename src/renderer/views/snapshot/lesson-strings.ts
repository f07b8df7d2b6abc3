/** UI strings for the captions of the bank in lessons. */
import { formatThousands } from "../../../shared/units.ts";

export const lessonBankStrings = {
	balance: (coins: number) => `${formatThousands(coins)} ${coins === 1 ? "coin" : "coins"}`,
} as const;
