package printing

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (j *Job) BelongsTo(care.ID) care.Owner { return care.Owner{Site: j.Site, Author: j.By} }
