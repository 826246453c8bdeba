// Package attach manages the settings of a station's devices: the desk's page that tests, adds and removes them, and the
// Keeper that records those of the configuration file and applies those that the records have.
package attach
