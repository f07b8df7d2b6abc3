/** Limits something that a service declares to some of its configurations. Pure. */

export interface SettingCondition {
	readonly key: string;
	readonly choices: readonly string[];
}

export interface ConfigCondition {
	readonly onlyWith?: SettingCondition;
	readonly unless?: SettingCondition;
}
