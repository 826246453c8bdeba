// Package followup is chronic-disease follow-up under 国家基本公共卫生服务规范(第三版): the hypertension and diabetes
// registers, one visit form for both, the overdue list, the official forms and control rates. Lists and rates are
// derived from the records when they are read, so late entries, deaths and moves need no repair.
package followup
