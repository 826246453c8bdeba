// Package nodes is the service of the county's own nodes: which belong to it, which one
// joins, leaves or moves, what each runs, and where stations reach them. Operators say
// what they want; the node that leads brings it about, one step after the other, and
// says here how far it came. It does not know how nodes agree.
package nodes
