/** A package is known by its software's version ("PostgreSQL 18.6"); its own version is small print. */

/** "PostgreSQL 18.6"; the title alone where the package names no version of its software. */
export const softwareName = (title: string, softwareVersion: string | undefined): string =>
  softwareVersion ? `${title} ${softwareVersion}` : title

/** "version 18.6, package 1.2.6". */
export const versionsText = (softwareVersion: string | undefined, version: string): string =>
  `${softwareVersion ? `version ${softwareVersion}, ` : ''}${packageVersionText(version)}`

/** "package 1.2.6". */
export const packageVersionText = (version: string): string => `package ${version}`
