package sms

import "strings"

// MissingTemplates names the recommended templates that the settings give no ID. Aliyun also takes the full form of a
// short one.
func (s Settings) MissingTemplates() (names []string) {
	if s.Provider == "" {
		return nil
	}
	for _, t := range Recommended() {
		fullFormServes := s.Provider == "aliyun" && s.Templates[strings.TrimSuffix(t.Name, shortSuffix)] != ""
		if s.Templates[t.Name] == "" && !fullFormServes {
			names = append(names, t.Name)
		}
	}
	return names
}
