// Package paths has the addresses of the pages that several of the service's packages link to.
package paths
