// Package paper lays out and prints the prescription, its pick-up slip, the infusion sheet and the bags' labels.
package paper
