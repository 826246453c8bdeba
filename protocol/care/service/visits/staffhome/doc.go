// Package staffhome is the first page of an office: what waits for whoever signed in. Services open
// tasks for roles (care.Task) and count who or what else waits (care.Service.Waits); this one
// gathers both, and leads to where the work is done. It does none of it.
package staffhome
