// Package appraisal samples and scores signed prescriptions (处方点评).
package appraisal
