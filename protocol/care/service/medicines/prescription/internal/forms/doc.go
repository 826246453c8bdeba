// Package forms has the inputs, fields and declarations that the service's packages share.
package forms
