package pacs

import (
	"context"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"unicode/utf8"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
)

const (
	maxMatches   = 20 // studies under one UID or accession number
	pageSize     = 500
	maxInstances = 5000
)

// stateError ends an attempt in a state that the report's page explains.
type stateError report.ImageState

func (s stateError) Error() string { return "study is " + string(s) }

var (
	uidPattern       = regexp.MustCompile(`^[0-9]+(\.[0-9]+)+$`)
	accessionPattern = regexp.MustCompile(`^[^*?,\\\pC]+$`) // no wildcard and no list
)

func validUID(uid string) bool { return len(uid) <= 64 && uidPattern.MatchString(uid) }

// validAccession counts the characters itself: a counted repeat of so large a class compiles to 2 MB.
func validAccession(number string) bool {
	return utf8.RuneCountInString(number) <= 64 && accessionPattern.MatchString(number)
}

// studies compares the matches itself, because a PACS ignores a search key that it does not support.
func (c *Client) studies(ctx context.Context, tag, value string) ([]dataset, error) {
	found, err := c.search(ctx, "/studies", url.Values{tag: {value}, "limit": {strconv.Itoa(maxMatches + 1)}},
		tagOtherPatientIDs, tagOtherIDSequence)
	if len(found) > maxMatches {
		return nil, errors.New("too many studies match")
	}
	return slices.DeleteFunc(found, func(d dataset) bool { return d.text(tag) != value }), err
}

// byUID finds the patient's study. Images are retrieved by UID, so a UID shared with another patient is refused.
func (c *Client) byUID(ctx context.Context, uid string, p *patient) ([]dataset, error) {
	if !validUID(uid) {
		return nil, stateError(report.ImagesInvalid)
	}
	found, err := c.studies(ctx, tagStudyUID, uid)
	if slices.ContainsFunc(found, func(d dataset) bool { return !p.owns(d) }) {
		return nil, stateError(report.ImagesMismatch)
	}
	return found[:min(len(found), 1)], err
}

// find falls back to the accession number, because a modality may replace the UID that the RIS assigned.
func (c *Client) find(ctx context.Context, s diagnosticreport.Study, p *patient) (out []dataset, err error) {
	if validUID(s.UID) {
		if out, err = c.byUID(ctx, s.UID, p); err != nil || len(out) > 0 || !validAccession(s.Accession) {
			return out, err
		}
	} else if !validAccession(s.Accession) {
		return nil, stateError(report.ImagesInvalid)
	}
	found, err := c.studies(ctx, tagAccession, s.Accession)
	if len(found) > 0 && !slices.ContainsFunc(found, p.owns) {
		return nil, stateError(report.ImagesMismatch)
	}
	for _, d := range found {
		uid := d.text(tagStudyUID)
		if !p.owns(d) || slices.ContainsFunc(out, func(o dataset) bool { return o.text(tagStudyUID) == uid }) {
			continue
		}
		own, err := c.byUID(ctx, uid, p)
		if err != nil {
			return nil, err
		}
		out = append(out, own...)
	}
	return out, err
}

// instance is an image in the PACS.
type instance struct {
	series               string // its series' path under the DICOMweb root
	uid                  string
	seriesNumber, number int
	frames               int
	width, height        int // zero if unknown
}

// instances lists a study's images, and counts their frames together with the instances that could not be listed.
func (c *Client) instances(ctx context.Context, study dataset) (out []instance, total int, err error) {
	path, seen := "/studies/"+study.text(tagStudyUID), map[string]bool{}
	// A PACS may shorten pages or ignore the offset, so the list ends with a page that brings nothing new.
	for offset := -1; offset < len(seen) && len(seen) < maxInstances; {
		offset = len(seen)
		page, err := c.search(ctx, path+"/instances", url.Values{"limit": {strconv.Itoa(pageSize)}, "offset": {strconv.Itoa(offset)}},
			tagPatientID, tagSeriesUID, tagSeriesNumber)
		if err != nil {
			return nil, 0, err
		}
		for _, d := range page {
			if id := d.text(tagPatientID); id != "" && id != study.text(tagPatientID) {
				return nil, 0, stateError(report.ImagesMismatch)
			}
			uid, series := d.text(tagInstanceUID), d.text(tagSeriesUID)
			repeated := seen[uid]
			if seen[uid] = true; repeated || !d.isImage() {
				continue
			}
			total += max(1, d.number(tagFrames))
			if validUID(uid) && validUID(series) {
				out = append(out, instance{
					series:       path + "/series/" + series,
					uid:          uid,
					seriesNumber: d.number(tagSeriesNumber),
					number:       d.number(tagInstanceNumber),
					frames:       d.number(tagFrames),
					width:        d.number(tagColumns),
					height:       d.number(tagRows),
				})
			}
		}
	}
	return out, total + max(0, study.number(tagStudyInstances)-len(seen)), nil
}
