// Package collision separates records that were given the same ID.
//
// A station of the first releases keeps its incarnation across starts. After a restore or a clone it therefore mints
// IDs again that the county already holds for other records. The fork is found, and the station journals those Changes
// again under new positions, but with the same IDs.
//
// The record that the county held first keeps the ID. The other one, and all that its journal derived from that ID,
// moves to a new ID by ordinary revisions, which stations of every release apply. See ../DESIGN.md.
package collision
